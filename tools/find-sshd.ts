import { ensureProgramInstalled } from '@steward/testing/find-program'

/** Installs OpenSSH's server, which the tests of SSH access start on loopback. */
ensureProgramInstalled('sshd', 'openssh-server')
