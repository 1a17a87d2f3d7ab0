import { cameOrWent, type ObjectVersion } from '@steward/contracts'
import { useState } from 'react'
import { useAdministers, useSession } from '../api/index.ts'
import { useClusterId, useGuests } from '../cluster/index.ts'
import { useT } from '../messages/index.ts'
import { paths } from '../routes/index.ts'
import { toSearch, useOffered } from '../runs/index.ts'
import { ButtonLink, CheckField, Disclosure, Quote } from '../ui/index.ts'
import { isChoosable, possibleChanges, revertInput } from './revert-input.ts'
import { interfacesCameOrWent, sayWhat } from './say-changed.ts'

/** Opens the plan that reverts an object to its former settings. */
export function RevertButton({ version }: { version: ObjectVersion }) {
  const t = useT()
  const cluster = useClusterId()
  const offered = useOffered()
  const administers = useAdministers(cluster)
  const signedIn = useSession()?.session?.mode === 'signed-in'
  const guests = useGuests().rows
  const [omitted, setOmitted] = useState<readonly string[]>([])
  const { kind, subject } = version
  const isPossible = kind === 'guest' ? guests.some(({ id }) => id === subject) : administers
  const runRequest = isPossible && revertInput(version)
  if (!runRequest || !signedIn || !offered.has(runRequest.runbook)) return null
  const removes =
    (kind === 'network' ? interfacesCameOrWent(version.changes) : cameOrWent(kind, version.changes)) === 'added'
  const possible = possibleChanges(version)
  const changes = possible.filter(({ key }) => !omitted.includes(key))
  const chosen = revertInput(version, omitted)
  return (
    <div className="grid justify-items-start gap-1">
      {chosen ? (
        <ButtonLink
          size="small"
          aria-label={removes ? undefined : t('versions:putBackOf', { keys: sayWhat({ changes }, kind, t) })}
          {...paths.planRun(cluster, toSearch(chosen))}
        >
          {t(removes ? 'versions:remove' : 'versions:putBack')}
        </ButtonLink>
      ) : (
        <p className="text-sm text-ink-2">{t('versions:nothingChosen')}</p>
      )}
      {isChoosable(version) && possible.length > 1 && (
        <Disclosure summary={t('versions:choose')}>
          {possible.map(({ key }) => (
            <CheckField
              key={key}
              label={<Quote text={key} max={40} mono />}
              checked={!omitted.includes(key)}
              onChange={({ target }) =>
                setOmitted(target.checked ? omitted.filter((other) => other !== key) : [...omitted, key])
              }
            />
          ))}
        </Disclosure>
      )}
    </div>
  )
}
