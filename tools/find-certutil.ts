import { findProgram, getProgram } from '@steward/testing/find-program'

/** Finds certutil, with which a test adds a root certificate to Chromium. As a program, it also installs it. */
export const findCertutil = (): string | null => findProgram('certutil')

if (process.argv[1] !== undefined && import.meta.filename === process.argv[1]) getProgram('certutil', 'libnss3-tools')
