import type { ApplicationGuest, GuestRow } from '@steward/contracts'
import { WithRunStrings } from '../../ui/index.ts'
import { ObstacleText } from '../guest-updates/index.ts'

/** Why a guest's applications are not known, and where to go on. */
export const GuestObstacle = ({ guest, status }: { guest: GuestRow; status: ApplicationGuest }) => (
  <WithRunStrings>
    <ObstacleText guest={guest} obstacle={status.obstacle} isOn={status.isEnabled} of="applications" />
  </WithRunStrings>
)
