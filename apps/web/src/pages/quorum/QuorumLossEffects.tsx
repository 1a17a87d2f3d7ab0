import type { HaManagerStatus } from '@steward/pve-format'
import { useQuery } from '@tanstack/react-query'
import { useMemo } from 'react'
import { pveQuery } from '../../api/index.ts'
import { useClusterId, useGuests, useNodes } from '../../cluster/index.ts'
import { useT } from '../../messages/index.ts'
import { StatusListItem, StatusList, Section } from '../../ui/index.ts'
import { listNames } from './names.ts'

/** `isBlind`: no guest is listed, which proves nothing. */
type Props = { split: boolean; isBlind: boolean }

/** Actions that still work without quorum, and those that fail (docs/dev/pve-behaviour.md §6.1 to §6.3). */
export function QuorumLossEffects({ split, isBlind }: Props) {
  const t = useT()
  const { rows } = useGuests()
  const nodes = useNodes().rows
  const { running, managed } = useMemo(
    () => ({
      running: rows.filter((guest) => guest.state === 'running' && guest.unknown === null).length,
      // Skip guests in an unknown state: their node has already reset itself, or is off.
      managed: rows.filter(({ ha, unknown }) => ha !== null && ha !== 'ignored' && unknown !== 'node-offline'),
    }),
    [rows],
  )
  const isWithoutHa = managed.length === 0 && !isBlind
  const { data: ha } = useQuery({ ...pveQuery(useClusterId(), 'haManager', {}), enabled: isWithoutHa })
  const guarded = ha && nodesWithWatchdog(ha.data)
  // The agent of an offline node keeps its last state.
  const armed = (guarded ?? []).filter(
    (name) =>
      !nodes.some((node) => node.name === name && node.state === 'offline') &&
      !rows.some(({ node, unknown }) => node === name && unknown === 'node-offline'),
  )
  const side = split ? t('quorum:ofMinority') : undefined
  return (
    <Section label={t('quorum:now')}>
      <div className="grid gap-x-8 gap-y-6 sm:grid-cols-2">
        <div>
          <h3 className="pb-2 text-sm font-medium">{t('quorum:works')}</h3>
          <StatusList>
            {isBlind ? (
              <StatusListItem mark="unknown" small={t('quorum:haBlind')}>
                {t('quorum:works-guestsUnknown')}
              </StatusListItem>
            ) : (
              <StatusListItem mark="ok" small={isWithoutHa && guarded?.length === 0 ? t('quorum:haNone') : undefined}>
                {t('quorum:works-guests', { count: running })}
              </StatusListItem>
            )}
            <StatusListItem mark="ok">{t('quorum:works-stop')}</StatusListItem>
            <StatusListItem mark="ok">{t('quorum:works-look')}</StatusListItem>
            {isWithoutHa && armed.length > 0 && (
              <StatusListItem mark="warn">
                {t('quorum:haLeft', { count: armed.length, names: listNames(armed) })}
              </StatusListItem>
            )}
            {managed.length > 0 && (
              <StatusListItem mark="warn">
                {t('quorum:haResets', {
                  count: managed.length,
                  names: listNames(managed.map(({ name, id, node }) => `${name ?? id} (${node})`)),
                })}
              </StatusListItem>
            )}
          </StatusList>
        </div>
        <div>
          <h3 className="pb-2 text-sm font-medium">{t('quorum:worksNot')}</h3>
          <StatusList>
            <StatusListItem mark="critical" small={side}>
              {t('quorum:not-start')}
            </StatusListItem>
            <StatusListItem mark="critical" small={side}>
              {t('quorum:not-change')}
            </StatusListItem>
            <StatusListItem mark="critical" small={side}>
              {t('quorum:not-rights')}
            </StatusListItem>
            <StatusListItem mark="critical" small={side}>
              {t('quorum:not-remove')}
            </StatusListItem>
            <StatusListItem mark="critical" small={side}>
              {t('quorum:not-reboot')}
            </StatusListItem>
          </StatusList>
        </div>
      </div>
    </Section>
  )
}

/** A node keeps its watchdog for ten minutes after its last HA resource is gone (docs/dev/pve-behaviour.md §14.3). */
const nodesWithWatchdog = ({ lrm_status: agents = {} }: HaManagerStatus): string[] =>
  Object.keys(agents)
    .filter((node) => agents[node]?.state === 'active')
    .toSorted()
