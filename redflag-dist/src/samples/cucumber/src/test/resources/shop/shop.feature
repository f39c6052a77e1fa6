Feature: Shop

  Scenario: correct tickets
    Then two customers get different tickets

  Scenario: racy quotes
    Then two customers get a quote
