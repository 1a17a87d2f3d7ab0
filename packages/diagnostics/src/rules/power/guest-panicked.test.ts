import { testGuestStateRule } from '../../testing/guest-state-rule.ts'
import { guestPanicked } from './guest-panicked.ts'

testGuestStateRule(guestPanicked, 'guest-panicked')
