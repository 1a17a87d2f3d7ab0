import { addedOrRemoved, type ObjectVersion } from '@steward/contracts'
import { useState } from 'react'
import { useIsClusterAdmin, useSession } from '../api/index.ts'
import { useClusterId, useGuests } from '../cluster/index.ts'
import { useT } from '../messages/index.ts'
import { paths } from '../routes/index.ts'
import { toPlanSearch, useOfferedRunbooks } from '../runs/index.ts'
import { ButtonLink, CheckField, Disclosure, UntrustedText } from '../ui/index.ts'
import { interfacesAddedOrRemoved, describeChangedSettings } from './describe-change.ts'
import { allowsPartialRevert, revertibleChanges, revertInput } from './revert-input.ts'

/** Opens the plan that reverts an object to its former settings. */
export function RevertButton({ version }: { version: ObjectVersion }) {
  const t = useT()
  const cluster = useClusterId()
  const offered = useOfferedRunbooks()
  const administers = useIsClusterAdmin(cluster)
  const signedIn = useSession()?.session?.mode === 'signed-in'
  const guests = useGuests().rows
  const [omitted, setOmitted] = useState<readonly string[]>([])
  const { kind, subject } = version
  const isPossible = kind === 'guest' ? guests.some(({ id }) => id === subject) : administers
  const runRequest = isPossible && revertInput(version)
  if (!runRequest || !signedIn || !offered.has(runRequest.runbook)) return null
  const removes =
    (kind === 'network' ? interfacesAddedOrRemoved(version.changes) : addedOrRemoved(kind, version.changes)) === 'added'
  const possible = revertibleChanges(version)
  const changes = possible.filter(({ key }) => !omitted.includes(key))
  const chosen = revertInput(version, omitted)
  return (
    <div className="grid justify-items-start gap-1">
      {chosen ? (
        <ButtonLink
          size="small"
          aria-label={
            removes ? undefined : t('versions:putBackOf', { keys: describeChangedSettings({ changes }, kind, t) })
          }
          {...paths.planRun(cluster, toPlanSearch(chosen))}
        >
          {t(removes ? 'versions:remove' : 'versions:putBack')}
        </ButtonLink>
      ) : (
        <p className="text-sm text-ink-2">{t('versions:nothingChosen')}</p>
      )}
      {allowsPartialRevert(version) && possible.length > 1 && (
        <Disclosure summary={t('versions:choose')}>
          {possible.map(({ key }) => (
            <CheckField
              key={key}
              label={<UntrustedText text={key} max={40} mono />}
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
