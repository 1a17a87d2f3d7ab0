import { findProgram, getProgram } from '@steward/testing/find-program'

/**
 * Finds OpenSSH's server, which the tests of the node channel start on loopback. As a program, it also installs one.
 */
export const findSshd = (): string | null => findProgram('sshd')

if (process.argv[1] !== undefined && import.meta.filename === process.argv[1]) getProgram('sshd', 'openssh-server')
