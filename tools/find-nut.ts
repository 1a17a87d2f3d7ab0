import { ensureProgramInstalled } from '@steward/testing/find-program'

/** Installs the NUT server that the tests of the UPS start on loopback, with its driver `dummy-ups`. */
ensureProgramInstalled('upsd', 'nut-server')
