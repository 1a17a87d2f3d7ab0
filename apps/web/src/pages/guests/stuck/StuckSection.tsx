import type { GuestRow, StuckReply } from '@steward/contracts'
import { useQuery } from '@tanstack/react-query'
import { apiQuery, toApiError } from '../../../api/index.ts'
import {
  ErrorNotice,
  translateStuckString,
  stuckGuide,
  stuckGuideTitle,
  useClusterId,
  useTasks,
  withFormattedDuration,
} from '../../../cluster/index.ts'
import { formatClock } from '../../../format/index.ts'
import { useLocale, useT } from '../../../messages/index.ts'
import { RepairButtons } from '../../../repairs/index.ts'
import { Card, CodeLine, KeyValues, Loading, Notice, UntrustedText, Section } from '../../../ui/index.ts'
import { PrecedingChanges } from '../../../versions/index.ts'
import { startsFailingSince } from './failing-since.ts'
import { StuckChain } from './StuckChain.tsx'

/**
 * The "Why is it stuck?" section. `isLive`: something is blocking the guest, so the diagnosis is refreshed
 * periodically.
 */
export function StuckSection({ guest, isLive }: { guest: GuestRow; isLive: boolean }) {
  const t = useT()
  const cluster = useClusterId()
  const query = useQuery({
    ...apiQuery('readStuck', { params: { cluster, vmid: guest.id } }),
    refetchInterval: isLive ? 10_000 : false,
  })
  return (
    <Section
      label={translateStuckString(t, 'title')}
      small={
        query.data ? translateStuckString(t, 'checked', { time: formatClock(query.data.checkedAt, true) }) : undefined
      }
    >
      {query.error ? (
        <ErrorNotice error={toApiError(query.error)} onAgain={() => void query.refetch()} />
      ) : query.data ? (
        <Answer reply={query.data} guest={guest} />
      ) : (
        <Loading rows={3} />
      )}
    </Section>
  )
}

function Answer({ reply, guest }: { reply: StuckReply; guest: GuestRow }) {
  const { t, locale } = useLocale()
  const tasks = useTasks().rows
  const params = withFormattedDuration(reply.params, locale)
  const failingSince = startsFailingSince(tasks, guest.id)
  const holds = reply.verdict !== 'not-stuck'
  return (
    <div className="grid content-start gap-4">
      <div>
        <h3 className="max-w-[56ch] text-xl leading-snug font-medium tracking-snug text-balance zh:max-w-[34em]">
          {translateStuckString(t, `verdict-${reply.verdict}`, params)}
        </h3>
        <p className="text-sm text-ink-2">{translateStuckString(t, `more-${reply.verdict}`, params)}</p>
      </div>
      <PrecedingChanges
        about={`guest/${guest.id}`}
        since={failingSince}
        rule={failingSince === null ? undefined : 'guest-start-failed'}
      />
      <StuckChain stations={reply.stations} />
      {reply.missing.length > 0 && (
        <p className="text-sm text-ink-2">
          {translateStuckString(t, 'missing')}:{' '}
          {reply.missing.map((key) => translateStuckString(t, `missing-${key}`)).join('; ')}
        </p>
      )}
      {reply.fix !== null && holds && <NextStep fix={reply.fix} guest={guest} reply={reply} />}
      {guest.lock === null && (reply.verdict === 'guest-ignores-request' || reply.verdict === 'waiting-shutdown') && (
        <Notice>{translateStuckString(t, 'lockFile')}</Notice>
      )}
      {guest.state === 'running' && !holds && <Forecast reply={reply} />}
      {reply.stations.some((station) => station.evidence !== null) && (
        <KeyValues
          rows={reply.stations.flatMap(({ name, evidence, readAt }) =>
            evidence === null
              ? []
              : [
                  {
                    label: translateStuckString(t, `station-${name}`),
                    value: <UntrustedText text={evidence} max={200} mono />,
                    raw: readAt === null ? '' : formatClock(readAt, true),
                  },
                ],
          )}
        />
      )}
    </div>
  )
}

/** The command names of PVE's own tools for this kind of guest. */
const commandNames = (guest: GuestRow, { params }: StuckReply) => ({
  PID: String(params['pid'] ?? 'PID'),
  HAID: `${guest.kind === 'qemu' ? 'vm' : 'ct'}:${guest.id}`,
  VMID: guest.id,
  NODE: guest.node,
  KIND: guest.kind,
  TOOL: guest.kind === 'qemu' ? 'qm' : 'pct',
  LOCKFILE: guest.kind === 'qemu' ? `lock-${guest.id}.conf` : `pve-config-${guest.id}.lock`,
})

function NextStep({ fix, guest, reply }: { fix: string; guest: GuestRow; reply: StuckReply }) {
  const t = useT()
  return (
    <Card variant="next">
      <p className="text-sm font-medium">{translateStuckString(t, 'next')}</p>
      <p className="font-medium">{stuckGuideTitle(t, fix)}</p>
      <RepairButtons fullPlan repairs={reply.repairs} name={guest.name ?? guest.id} variant="primary" />
      {stuckGuide(t, fix, commandNames(guest, reply)).map((line) =>
        line.startsWith('$ ') ? (
          <CodeLine key={line} command={line.slice(2)} />
        ) : (
          <p key={line} className="text-sm">
            {line}
          </p>
        ),
      )}
    </Card>
  )
}

function Forecast({ reply: { forecast } }: { reply: StuckReply }) {
  const t = useT()
  return (
    <p className="text-sm">
      <b className="font-medium">{translateStuckString(t, `will-${forecast.will}`)}</b>{' '}
      <span className="text-ink-2">
        {translateStuckString(t, `why-${forecast.why}`, forecast.params)}
        {forecast.waitsSec !== null && ` ${translateStuckString(t, 'waits', { seconds: forecast.waitsSec })}`}
      </span>
    </p>
  )
}
