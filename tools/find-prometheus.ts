import { findProgram, getProgram } from '@steward/testing/find-program'

/** Finds Prometheus and promtool, which the tests of metrics start. As a program, it also installs them. */
export const findPrometheus = (): string | null => findProgram('prometheus')

if (process.argv[1] !== undefined && import.meta.filename === process.argv[1]) getProgram('prometheus', 'prometheus')
