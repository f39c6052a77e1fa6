<?xml version="1.0" encoding="UTF-8"?>
<!-- The goal deep runs the tests of all modules in a lifecycle to which it adds the agent. -->
<lifecycles>
  <lifecycle>
    <id>deep</id>
    <phases>
      <phase>
        <id>initialize</id>
        <executions>
          <execution>
            <goals><goal>prepare-agent</goal></goals>
          </execution>
        </executions>
      </phase>
    </phases>
  </lifecycle>
</lifecycles>
