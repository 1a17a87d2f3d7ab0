import { getProgram } from '@steward/testing/find-program'

/** Installs OpenSSH's server, which the tests of SSH access start on loopback. */
getProgram('sshd', 'openssh-server')
