import { findProgram, getProgram } from '@steward/testing/find-program'

/**
 * Finds a reverse proxy for a test that starts it on loopback as in docs/running.md. As a program, it also installs
 * one.
 */
export const findCaddy = (): string | null => findProgram('caddy')

if (process.argv[1] !== undefined && import.meta.filename === process.argv[1]) getProgram('caddy', 'caddy')
