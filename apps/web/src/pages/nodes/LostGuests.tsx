import type { LostGuest, NodeLoss } from '@steward/contracts'
import { Link } from '@tanstack/react-router'
import { useNow } from '../../api/index.ts'
import { useClusterId } from '../../cluster/index.ts'
import { formatDuration } from '../../format/index.ts'
import { useSpeech, useT } from '../../messages/index.ts'
import { paths } from '../../routes/index.ts'
import { toSearch } from '../../runs/index.ts'
import { Button, ButtonLink, inSentence, Point, Points, Quote, Section, State } from '../../ui/index.ts'
import { canStart, isGone, isManaged, restoreForm } from './lost-guest.ts'

type Props = { node: string; loss: NodeLoss; ghost: boolean }

/** The guests of a lost node, each with its recovery options. */
export function LostGuests({ node, loss, ghost }: Props) {
  const t = useT()
  const { guests, unread } = loss
  return (
    <Section label={t('node:guests')} small={t('node:lostGuests', { count: guests.length })}>
      {guests.length === 0 && <p className="text-sm text-ink-2">{t('node:guestsNone')}</p>}
      <ul>
        {guests.map((guest) => (
          <Guest key={guest.id} guest={guest} node={node} loss={loss} ghost={ghost} />
        ))}
      </ul>
      {unread.length > 0 && (
        <p className="pt-2.5 text-sm">
          <State mark="unknown" tone="unknown" wrap>
            {t('node:lostUnread', { storages: inSentence(unread.join(', ')) })}
          </State>
        </p>
      )}
    </Section>
  )
}

function Guest({ guest, node, loss, ghost }: Props & { guest: LostGuest }) {
  const cluster = useClusterId()
  return (
    <li className="grid grid-cols-[minmax(0,1fr)_auto] items-start gap-x-6 gap-y-2 border-b border-line py-3 last:border-b-0 max-sm:grid-cols-1">
      <div className="min-w-0">
        <p className="pb-1">
          <Link {...paths.guest(cluster, guest.id)} className="link-quiet font-medium" preload={false}>
            <Quote text={guest.name ?? guest.id} max={63} />
          </Link>{' '}
          <span className="text-sm text-ink-3">{guest.id}</span>
        </p>
        <Points>
          <Disks guest={guest} node={node} />
          <Backup guest={guest} />
        </Points>
      </div>
      <Acts guest={guest} loss={loss} ghost={ghost} />
    </li>
  )
}

function Disks({ guest, node }: { guest: LostGuest; node: string }) {
  const { t, locale } = useSpeech()
  const now = useNow()
  const { template, ha, local, targets } = guest
  if (template) return <Point mark="off">{t('node:lostTemplate')}</Point>
  if (ha === 'error') return <Point mark="stop">{t('node:lostHaError')}</Point>
  if (ha !== null && isManaged(ha)) return <Point mark="busy">{t('node:lostByHa', { state: ha })}</Point>
  if (local === null) return <Point mark="unknown">{t('node:lostDisksUnknown')}</Point>
  const [target] = targets
  if (target?.replica)
    return (
      <Point mark="warn">
        {target.replica.syncedAt === null
          ? t('node:lostReplicaUnknown', { node: target.node })
          : t('node:lostReplica', { node: target.node, age: formatDuration(now - target.replica.syncedAt, locale) })}
      </Point>
    )
  if (target) return <Point mark="ok">{t('node:lostShared')}</Point>
  return local.length > 0 ? (
    <Point mark="stop">
      {t('node:lostLocal', { volid: inSentence(local[0] ?? '', 80), node: inSentence(node), count: local.length })}
    </Point>
  ) : (
    <Point mark="stop">{t('node:lostNoTarget')}</Point>
  )
}

function Backup({ guest: { backup } }: { guest: LostGuest }) {
  const { t, locale } = useSpeech()
  const now = useNow()
  if (!backup) return <Point mark="unknown">{t('node:lostNoBackup')}</Point>
  return (
    <Point mark="ok">
      {t('node:lostBackup', { storage: inSentence(backup.storage), age: formatDuration(now - backup.takenAt, locale) })}
    </Point>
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
      {canStart(guest) && target && isGone(life) && (
        <ButtonLink
          wrap
          {...paths.planRun(
            cluster,
            toSearch({ runbook: 'guest-start-elsewhere', input: { vmid, target: target.node } }),
          )}
        >
          {t('node:lostStartOn', { node: inSentence(target.node) })}
        </ButtonLink>
      )}
      {guest.ha === 'error' && (
        <ButtonLink
          wrap
          {...paths.planRun(cluster, toSearch({ runbook: 'ha-clear-error', input: { vmid, wanted: 'stopped' } }))}
        >
          {t('node:lostHaClear')}
        </ButtonLink>
      )}
      {local === null && isGone(life) && (
        <ButtonLink wrap {...paths.askRun(cluster, { runbook: 'guest-start-elsewhere', vmid: guest.id })}>
          {t('node:lostStart')}
        </ButtonLink>
      )}
      {backup && !template && !isManaged(guest.ha) && (
        <ButtonLink wrap {...paths.askRun(cluster, restoreForm(guest.id, backup))}>
          {t('node:lostRestore')}
        </ButtonLink>
      )}
      {ghost && alive[0] !== undefined && isGone(life) && (
        <ButtonLink
          wrap
          {...paths.planRun(cluster, toSearch({ runbook: 'guest-discard', input: { vmid, by: alive[0] } }))}
        >
          {t('node:ghostDiscard')}
        </ButtonLink>
      )}
    </div>
  )
}
