import { cameOrWent, type ObjectVersion } from '@steward/contracts'
import { useAdministers, useSession } from '../api/index.ts'
import { useClusterId, useGuests } from '../facts/index.ts'
import { useT } from '../messages/index.ts'
import { paths } from '../routes/index.ts'
import { toSearch, useOffered } from '../runs/index.ts'
import { ButtonLink } from '../ui/index.ts'
import { putBackInput } from './put-back-input.ts'
import { interfacesCameOrWent, sayWhat } from './say-changed.ts'

/** Opens the plan that gives an object its former settings again. */
export function PutBack({ version }: { version: ObjectVersion }) {
  const t = useT()
  const cluster = useClusterId()
  const offered = useOffered()
  const administers = useAdministers(cluster)
  const signedIn = useSession()?.session?.mode === 'signed-in'
  const guests = useGuests().rows
  const { kind, subject } = version
  const isPossible = kind === 'guest' ? guests.some(({ id }) => id === subject) : administers
  const wanted = isPossible && putBackInput(version)
  if (!wanted || !signedIn || !offered.has(wanted.runbook)) return null
  const removes =
    (kind === 'network' ? interfacesCameOrWent(version.changes) : cameOrWent(kind, version.changes)) === 'added'
  return (
    <ButtonLink
      size="small"
      aria-label={removes ? undefined : t('versions:putBackOf', { keys: sayWhat(version, kind, t) })}
      {...paths.planRun(cluster, toSearch(wanted))}
    >
      {t(removes ? 'versions:remove' : 'versions:putBack')}
    </ButtonLink>
  )
}
