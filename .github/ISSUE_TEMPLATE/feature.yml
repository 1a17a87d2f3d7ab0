name: Feature request
description: A problem that Steward should detect, or a task that it should do. English and 中文 are both welcome.
labels: [enhancement]
body:
  - type: textarea
    id: goal
    attributes:
      label: What do you want to do, and how do you do it today?
    validations:
      required: true
  - type: textarea
    id: world
    attributes:
      label: World file
      description: >-
        If the request depends on your cluster, download a world file on the page "About Steward" and drop it here.
        Names, addresses, notes and keys are replaced in it (docs/world-file.md). Issues are public, so look through it
        first.
