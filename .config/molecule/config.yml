---
# What all scenarios share. They run on the lab LAB_NAME.
# Molecule installs nothing from Galaxy: ansible.cfg of the checkout has the path of the collection.
prerun: false
driver:
  name: default
  options:
    managed: false
platforms: []
ansible:
  env:
    ANSIBLE_CONFIG: ${MOLECULE_PROJECT_DIRECTORY}/ansible.cfg
    LAB_NAME: "${LAB_NAME:-main}"
  playbooks:
    create: ../common/create.yml
    destroy: ../common/destroy.yml
verifier:
  name: testinfra
  directory: tests
  env:
    PYTHONPATH: ${MOLECULE_PROJECT_DIRECTORY}/molecule/common:${MOLECULE_PROJECT_DIRECTORY}/tests/integration
