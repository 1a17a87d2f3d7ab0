import { findProgram, getProgram } from '@steward/testing/find-program'

/**
 * Finds a reverse proxy for a test that starts it on loopback as in docs/running.md. As a program, it also installs
 * one.
 */
export const findNginx = (): string | null => findProgram('nginx')

if (process.argv[1] !== undefined && import.meta.filename === process.argv[1]) getProgram('nginx', 'nginx')
