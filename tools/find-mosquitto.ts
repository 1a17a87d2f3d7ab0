import { findProgram, getProgram } from '@steward/testing/find-program'

/** Finds an MQTT broker, which the tests of sensors start on loopback. As a program, it also installs one. */
export const findMosquitto = (): string | null => findProgram('mosquitto')

if (process.argv[1] !== undefined && import.meta.filename === process.argv[1]) getProgram('mosquitto', 'mosquitto')
