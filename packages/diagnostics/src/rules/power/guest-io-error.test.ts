import { testGuestStateRule } from '../../testing/guest-state-rule.ts'
import { guestIoError } from './guest-io-error.ts'

testGuestStateRule(guestIoError, 'io-error')
