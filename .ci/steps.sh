# shellcheck shell=bash
# What .ci/run and .ci/nightly share: the tools, the Maven commands, and the loop over named steps.
# A step called NAME is the function step_NAME.

tools=${REDFLAG_CI_TOOLS:-$HOME/.cache/redflag-ci}
read -r -a extra <<<"${REDFLAG_CI_MAVEN_ARGS:-}"

# Installs one package from conda-forge, unless it is there already.
install() {
  local name=$1 program=$2
  shift 2
  [ -x "$tools/$name/$program" ] || micromamba create -y -q -p "$tools/$name" -c conda-forge "$@" >&2
}

# Prints the home directory of a JDK of this version.
jdk() {
  local release
  release=$(grep -ls "^JAVA_VERSION=\"$1[.\"]" /usr/lib/jvm/*/release | head -n 1 || true)
  if [ -n "$release" ]; then
    dirname "$release"
  else
    install "jdk$1" lib/jvm/bin/javac "openjdk=$1" && echo "$tools/jdk$1/lib/jvm"
  fi
}

# Prints the option that runs the tests themselves on the oldest supported JDK.
on_oldest_jdk() {
  local home
  home=$(jdk 17) && echo "-Djvm=$home/bin/java"
}

# Prints the home directory of this version of Maven.
maven_home() {
  [ -x "$tools/apache-maven-$1/bin/mvn" ] ||
    mvn -B -q -N dependency:unpack -Dartifact="org.apache.maven:apache-maven:$1:tar.gz:bin" \
      -DoutputDirectory="$tools" -Dmdep.overWriteReleases >&2 || return
  echo "$tools/apache-maven-$1"
}

# Prints the command of this version of Gradle.
gradle_command() {
  install "gradle-$1" bin/gradle --no-deps "gradle=$1" && echo "$tools/gradle-$1/bin/gradle"
}

# Third-party programs run in a network namespace, and OpenJDK's tests come in an xz archive.
install_real_tools() {
  if ! PATH=$PATH:/usr/sbin:/sbin command -v ip >/dev/null || ! command -v xz >/dev/null; then
    apt-get update -qq
    apt-get install -y -qq iproute2 xz-utils
  fi
}

# Prints the directory of PostgreSQL's programs.
postgres_programs() {
  # Under root, the tests start the server as "nobody", who cannot read root's home directory.
  [ "$EUID" -ne 0 ] || local tools=${REDFLAG_CI_TOOLS:-/var/cache/redflag-ci}
  install postgresql bin/initdb postgresql && echo "$tools/postgresql/bin"
}

install_mariadb() {
  if ! PATH=$PATH:/usr/sbin command -v mariadbd >/dev/null; then
    apt-get update -qq
    apt-get install -y -qq mariadb-server-core
  fi
}

install_browser() {
  if ! command -v chromedriver >/dev/null; then
    apt-get update -qq
    apt-get install -y -qq chromium chromium-driver
  fi
}

# The steps run in subshells, so files in this directory say what this run has built.
state=$(mktemp -d)
trap 'rm -rf "$state"' EXIT

maven() {
  mvn -B -ntp "$@" "${extra[@]}"
}

# Runs the tests that the arguments select, one module at a time unless they include -T. The first
# call packages the project, unless a step has done so.
selected_tests() {
  local threads=(-T1)
  [[ $1 != -T* ]] || threads=()
  if [ ! -e "$state/packaged" ]; then
    maven -DskipTests package
    touch "$state/packaged"
  fi
  maven "${threads[@]}" -P packaged verify \
    -Dsurefire.failIfNoSpecifiedTests=false -Dfailsafe.failIfNoSpecifiedTests=false "$@"
}

# Runs only these integration tests, of these modules.
integration_tests() {
  local modules=$1 tests=$2
  shift 2
  selected_tests -pl "$modules" -am -Dtest=none -Dit.test="$tests" "$@"
}

# Runs the tests of testing/it that have this tag, which is also the name of a profile.
profile_tests() {
  local tag=$1
  shift
  integration_tests testing/it 'dev/redflag/it/**/*IT' -P "$tag" "$@"
}

# Prints a pattern for the unit tests of each package that uses a tag. Without it, Maven would start
# a JVM in every module to look for them.
unit_tests_near() {
  git grep --untracked -lF "@Tag(\"$1\")" -- '*/src/test/java/*.java' ':!*IT.java' |
    sed -E 's#.*/src/test/java/(.*)/[^/]*#\1/*Test#' | sort -u | paste -s -d , -
}

duration() {
  printf '%d:%02d' $(($1 / 60)) $(($1 % 60))
}

# run_steps stop|continue ALL [NAME...] runs the named steps, or else all. The first argument says
# what follows a failure.
run_steps() {
  local on_failure=$1 all name start status result failed=0 summary=()
  read -r -a all <<<"$2"
  shift 2
  if [ "$*" = --list ]; then
    printf '%s\n' "${all[@]}"
    return
  fi
  [ $# -gt 0 ] || set -- "${all[@]}"
  for name; do
    if ! declare -F "step_$name" >/dev/null; then
      echo "$0: unknown step '$name'. The steps are: ${all[*]}" >&2
      return 64
    fi
  done
  for name; do
    echo "== $name"
    start=$SECONDS
    # In a condition, the shell would ignore -e inside the step.
    set +e
    (set -e; "step_$name")
    status=$?
    set -e
    if [ "$status" -eq 0 ]; then
      result=passed
    else
      result=FAILED failed=1
    fi
    summary+=("$(printf '== %-12s %s %7s' "$name" "$result" "$(duration $((SECONDS - start)))")")
    echo "${summary[-1]}"
    [ "$status" -eq 0 ] || [ "$on_failure" = continue ] || break
  done
  printf '%s\n' "" "${summary[@]}" "== total $(duration $SECONDS)"
  return "$failed"
}
