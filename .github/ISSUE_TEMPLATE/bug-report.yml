name: Bug report
description: Report something that does not work as documented.
labels: [bug]
body:
  - type: markdown
    attributes:
      value: |
        You can write in English or Chinese. 可以使用中文填写。

        Issues are public, so remove passwords, tokens and private znode data. Report vulnerabilities privately on the **Security** tab.
  - type: textarea
    id: problem
    attributes:
      label: What happened, and what did you expect?
    validations:
      required: true
  - type: textarea
    id: steps
    attributes:
      label: Steps to reproduce
      description: Include the command that starts Vivarium.
    validations:
      required: true
  - type: input
    id: version
    attributes:
      label: Vivarium version
      description: The output of `vivarium --version`.
    validations:
      required: true
  - type: textarea
    id: environment
    attributes:
      label: Environment
      description: The ZooKeeper version, the number of members, how Vivarium reaches them, and your operating system and browser.
  - type: textarea
    id: logs
    attributes:
      label: Logs
      description: Vivarium's output and, for a problem with an ensemble, the output of `vivarium doctor`.
      render: text
