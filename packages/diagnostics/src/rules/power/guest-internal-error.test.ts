import { testGuestStateRule } from '../../testing/guest-state-rule.ts'
import { guestInternalError } from './guest-internal-error.ts'

testGuestStateRule(guestInternalError, 'internal-error')
