import type { LostGuest, NodeLoss } from '@steward/contracts'
import { Link } from '@tanstack/react-router'
import { useNow } from '../../api/index.ts'
import { useClusterId } from '../../cluster/index.ts'
import { formatDuration } from '../../format/index.ts'
import { useLocale, useT } from '../../messages/index.ts'
import { paths } from '../../routes/index.ts'
import { toPlanSearch } from '../../runs/index.ts'
import {
  Button,
  ButtonLink,
  sanitizeInlineName,
  StatusListItem,
  StatusList,
  UntrustedText,
  StatusLabel,
} from '../../ui/index.ts'
import { canStartElsewhere, isNodeInstallationGone, isHaManaged, restoreFormSearch } from './lost-guest.ts'

type Props = { node: string; loss: NodeLoss; ghost: boolean }

/** The guests of a lost node, each with its recovery options. */
export function LostGuests({ node, loss, ghost }: Props) {
  const t = useT()
  const { guests, unread } = loss
  return (
    <section aria-label={t('node:lostGuests', { count: guests.length })} className="pt-1">
      {guests.length === 0 && <p className="text-sm text-ink-2">{t('node:guestsNone')}</p>}
      <ul>
        {guests
          .toSorted((a, b) => Number(canStartElsewhere(b)) - Number(canStartElsewhere(a)))
          .map((guest) => (
            <Guest key={guest.id} guest={guest} node={node} loss={loss} ghost={ghost} />
          ))}
      </ul>
      {unread.length > 0 && (
        <p className="pt-2.5 text-sm">
          <StatusLabel mark="unknown" tone="unknown" wrap>
            {t('node:lostUnread', { storages: sanitizeInlineName(unread.join(', ')) })}
          </StatusLabel>
        </p>
      )}
    </section>
  )
}

function Guest({ guest, node, loss, ghost }: Props & { guest: LostGuest }) {
  const cluster = useClusterId()
  return (
    <li className="grid grid-cols-[minmax(0,1fr)_auto] items-start gap-x-6 gap-y-2 border-b border-line py-3 last:border-b-0 max-sm:grid-cols-1">
      <div className="min-w-0">
        <p className="pb-1">
          <Link {...paths.guest(cluster, guest.id)} className="link-quiet font-medium" preload={false}>
            <UntrustedText text={guest.name ?? guest.id} max={63} />
          </Link>{' '}
          <span className="text-sm text-ink-3">{guest.name !== null && guest.id}</span>
        </p>
        <StatusList>
          <Disks guest={guest} node={node} />
          <Backup guest={guest} />
        </StatusList>
      </div>
      <Acts guest={guest} loss={loss} ghost={ghost} />
    </li>
  )
}

function Disks({ guest, node }: { guest: LostGuest; node: string }) {
  const { t, locale } = useLocale()
  const now = useNow()
  const { template, ha, local, targets } = guest
  if (template) return <StatusListItem mark="off">{t('node:lostTemplate')}</StatusListItem>
  if (ha === 'error') return <StatusListItem mark="stop">{t('node:lostHaError')}</StatusListItem>
  if (ha === 'fence') return <StatusListItem mark="busy">{t('node:lostHaWillRestart')}</StatusListItem>
  if (ha !== null && isHaManaged(ha))
    return <StatusListItem mark="busy">{t('node:lostByHa', { state: ha })}</StatusListItem>
  if (local === null) return <StatusListItem mark="unknown">{t('node:lostDisksUnknown')}</StatusListItem>
  const [target] = targets
  if (target?.replica)
    return (
      <StatusListItem mark="warn">
        {target.replica.syncedAt === null
          ? t('node:lostReplicaUnknown', { node: target.node })
          : t('node:lostReplica', { node: target.node, age: formatDuration(now - target.replica.syncedAt, locale) })}
      </StatusListItem>
    )
  if (target) return <StatusListItem mark="ok">{t('node:lostShared')}</StatusListItem>
  return local.length > 0 ? (
    <StatusListItem mark="stop">
      {t('node:lostLocal', {
        volid: sanitizeInlineName(local[0] ?? '', 80),
        node: sanitizeInlineName(node),
        count: local.length,
      })}
    </StatusListItem>
  ) : (
    <StatusListItem mark="stop">{t('node:lostNoTarget')}</StatusListItem>
  )
}

function Backup({ guest: { backup } }: { guest: LostGuest }) {
  const { t, locale } = useLocale()
  const now = useNow()
  if (!backup) return <StatusListItem mark="unknown">{t('node:lostNoBackup')}</StatusListItem>
  return (
    <StatusListItem mark="ok">
      {t('node:lostBackup', {
        storage: sanitizeInlineName(backup.storage),
        age: formatDuration(now - backup.takenAt, locale),
      })}
    </StatusListItem>
  )
}

/** Each guest gets one recovery button. Another node, or an older backup, is chosen in the form behind it. */
type ActsProps = { guest: LostGuest; loss: NodeLoss; ghost: boolean }
function Acts({ guest, loss: { life, quorate, alive }, ghost }: ActsProps) {
  const t = useT()
  const cluster = useClusterId()
  const { vmid, targets, backup, template, local } = guest
  const off = quorate === false ? t('node:lostOffQuorum') : null
  const [target] = targets
  if (off !== null) return <Button off={off}>{t('node:lostStart')}</Button>
  return (
    <div className="flex flex-wrap gap-2">
      {canStartElsewhere(guest) && target && isNodeInstallationGone(life) && (
        <ButtonLink
          wrap
          {...paths.planRun(
            cluster,
            toPlanSearch({ runbook: 'guest-start-elsewhere', input: { vmid, target: target.node } }),
          )}
        >
          {t('node:lostStartOn', { node: sanitizeInlineName(target.node) })}
        </ButtonLink>
      )}
      {guest.ha === 'error' && (
        <ButtonLink
          wrap
          {...paths.planRun(cluster, toPlanSearch({ runbook: 'ha-clear-error', input: { vmid, wanted: 'stopped' } }))}
        >
          {t('node:lostHaClear')}
        </ButtonLink>
      )}
      {local === null && isNodeInstallationGone(life) && (
        <ButtonLink wrap {...paths.askRun(cluster, { runbook: 'guest-start-elsewhere', vmid: guest.id })}>
          {t('node:lostStart')}
        </ButtonLink>
      )}
      {backup && !template && !isHaManaged(guest.ha) && (
        <ButtonLink wrap {...paths.askRun(cluster, restoreFormSearch(guest.id, backup))}>
          {t('node:lostRestore')}
        </ButtonLink>
      )}
      {ghost && alive[0] !== undefined && isNodeInstallationGone(life) && (
        <ButtonLink
          wrap
          {...paths.planRun(cluster, toPlanSearch({ runbook: 'guest-discard', input: { vmid, by: alive[0] } }))}
        >
          {t('node:ghostDiscard')}
        </ButtonLink>
      )}
    </div>
  )
}
