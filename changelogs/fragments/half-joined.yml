---
bugfixes:
  - site - a host whose join has failed gets the message for this state, not that for a manager with a wrong address.
