# A busy machine would otherwise put this alert into the picture of Activity.
alerts:
  rules:
    - { when: overloaded, enabled: false }
