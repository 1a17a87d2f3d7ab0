import type { QuorumStatus, RunRow } from '@steward/contracts'
import { useQueries, useQuery } from '@tanstack/react-query'
import { apiQuery, useNow, useSession } from '../../api/index.ts'
import { useClusterId, useGuests, useNodes } from '../../cluster/index.ts'
import { type T, useT } from '../../messages/index.ts'
import { paths } from '../../routes/index.ts'
import { useRuns } from '../../runs/index.ts'
import { ButtonLink, sanitizeInlineName, Section } from '../../ui/index.ts'
import { joinNames } from './join-names.ts'
import { repairRunsOf } from './repair-runs.ts'
import { Afterwards, NodeList, OtherWays } from './RepairAside.tsx'
import { RepairStep } from './RepairStep.tsx'
import { RepairSteps } from './RepairSteps.tsx'
import { WakeStep } from './WakeStep.tsx'

/** The repair of a cluster whose missing nodes do not answer, with the harmless way first. */
export function QuorumRepair({ quorum, offline }: { quorum: QuorumStatus; offline: readonly string[] }) {
  const t = useT()
  const cluster = useClusterId()
  const signedIn = useSession()?.session?.mode === 'signed-in'
  const online = quorum.votes.filter(({ present }) => present).map(({ node }) => node)
  const { wakes, lowering } = repairRunsOf(useRunsWithWakes(), {
    offline: useNodes().rows.filter(({ name }) => offline.includes(name)),
    quorum,
    now: useNow(),
  })
  const losses = useQueries({
    queries: offline.map((node) => ({
      ...apiQuery('readNodeLoss', { params: { cluster, node } }),
      enabled: signedIn,
      gcTime: 0,
    })),
  })
  const lost = new Map(
    losses.flatMap(({ data }, index) => (data ? [[offline[index] ?? '', data.guests] as const] : [])),
  )
  const isQuorate = quorum.state === 'quorate'
  const lowers = !isQuorate || lowering !== null
  const guests = useGuests().rows
  const withGuests = offline.filter((node) => guests.some((guest) => guest.node === node))
  const moveLinks = (
    <div className="flex flex-wrap gap-2 max-sm:grid">
      {withGuests.map((node, index) => (
        <ButtonLink
          key={node}
          wrap
          variant={lowers && index === 0 ? 'primary' : 'plain'}
          {...paths.node(cluster, node)}
        >
          {t('quorum:moveGuests', { node: sanitizeInlineName(node) })}
        </ButtonLink>
      ))}
    </div>
  )
  return (
    <div className="grid grid-cols-1 gap-x-12 pt-3 max-sm:pt-1 md:grid-cols-[minmax(0,1fr)_20.5rem]">
      {lowers ? (
        <RepairSteps online={online} offline={offline} wakes={wakes} wakeNote={wakeNote(quorum, t)} lowering={lowering}>
          {moveLinks}
        </RepairSteps>
      ) : (
        <Section bare label={t('quorum:todo')}>
          <ol className="pt-2.5">
            <WakeStep nodes={offline} wakes={wakes} note={t('quorum:step-returnWhy')} isPassed={false} />
            {withGuests.length > 0 && (
              <RepairStep
                number={2}
                state="wait"
                title={t('quorum:offStep', { names: joinNames(t, offline), count: offline.length })}
              >
                {moveLinks}
              </RepairStep>
            )}
          </ol>
        </Section>
      )}
      <div>
        <NodeList quorum={quorum} lost={lost} />
        <OtherWays offline={offline} isQuorate={isQuorate} />
        {lowers && <Afterwards guests={[...lost.values()].flat()} online={online} />}
      </div>
    </div>
  )
}

/** The list of runs leaves out child runs, and each node is woken by one. */
function useRunsWithWakes(): RunRow[] {
  const { rows } = useRuns()
  const batch = Math.max(0, ...rows.map(({ id, runbook }) => (runbook === 'cluster-wake' ? id : 0)))
  const { data } = useQuery({
    ...apiQuery('readRun', { params: { cluster: useClusterId(), run: String(batch) } }),
    enabled: batch > 0,
  })
  return [...rows, ...(data?.runs ?? [])]
}

function wakeNote({ ifReturns, needed, present }: QuorumStatus, t: T): string {
  const enough = ifReturns.filter(({ quorate }) => quorate).map(({ node }) => node ?? t('quorum:qdevice'))
  if (enough.length === 0) return t('quorum:step-backMore', { missing: (needed ?? 0) - (present ?? 0) })
  return t('quorum:wakeEnough', { names: joinNames(t, enough), count: enough.length })
}
