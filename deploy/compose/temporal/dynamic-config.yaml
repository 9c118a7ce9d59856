# One vendor's backlog must not delay another's tasks.
matching.enableFairness:
  - value: true
