import type { HaManagerStatus } from '@steward/pve-format'
import { useQuery } from '@tanstack/react-query'
import { useMemo } from 'react'
import { pve } from '../../api/index.ts'
import { useClusterId, useGuests } from '../../cluster/index.ts'
import { useT } from '../../messages/index.ts'
import { Point, Points, Section } from '../../ui/index.ts'
import { listNames } from './names.ts'

/** `isBlind`: no guest is listed, which proves nothing. */
type Props = { split: boolean; isBlind: boolean }

/** Actions that still work without quorum, and those that fail (docs/pve-behaviour.md §6.1 to §6.3). */
export function RightNow({ split, isBlind }: Props) {
  const t = useT()
  const { rows } = useGuests()
  const { running, managed } = useMemo(
    () => ({
      running: rows.filter((guest) => guest.state === 'running' && guest.unknown === null).length,
      // Skip guests in an unknown state: their node has already reset itself, or is off.
      managed: rows.filter(({ ha, unknown }) => ha !== null && ha !== 'ignored' && unknown !== 'node-offline'),
    }),
    [rows],
  )
  const isWithoutHa = managed.length === 0 && !isBlind
  const { data: ha } = useQuery({ ...pve(useClusterId(), 'haManager', {}), enabled: isWithoutHa })
  const guarded = ha && nodesWithWatchdog(ha.data)
  const side = split ? t('quorum:ofMinority') : undefined
  return (
    <Section label={t('quorum:now')}>
      <div className="grid gap-x-8 gap-y-6 sm:grid-cols-2">
        <div>
          <h3 className="pb-2 text-sm font-medium">{t('quorum:works')}</h3>
          <Points>
            {isBlind ? (
              <Point mark="unknown" small={t('quorum:haBlind')}>
                {t('quorum:works-guestsUnknown')}
              </Point>
            ) : (
              <Point mark="ok" small={isWithoutHa && guarded?.length === 0 ? t('quorum:haNone') : undefined}>
                {t('quorum:works-guests', { count: running })}
              </Point>
            )}
            <Point mark="ok">{t('quorum:works-stop')}</Point>
            <Point mark="ok">{t('quorum:works-look')}</Point>
            {isWithoutHa && guarded !== undefined && guarded.length > 0 && (
              <Point mark="warn">{t('quorum:haLeft', { count: guarded.length, names: listNames(guarded) })}</Point>
            )}
            {managed.length > 0 && (
              <Point mark="warn">
                {t('quorum:haResets', {
                  count: managed.length,
                  names: listNames(managed.map(({ name, id, node }) => `${name ?? id} (${node})`)),
                })}
              </Point>
            )}
          </Points>
        </div>
        <div>
          <h3 className="pb-2 text-sm font-medium">{t('quorum:worksNot')}</h3>
          <Points>
            <Point mark="critical" small={side}>
              {t('quorum:not-start')}
            </Point>
            <Point mark="critical" small={side}>
              {t('quorum:not-change')}
            </Point>
            <Point mark="critical" small={side}>
              {t('quorum:not-rights')}
            </Point>
            <Point mark="critical" small={side}>
              {t('quorum:not-remove')}
            </Point>
          </Points>
        </div>
      </div>
    </Section>
  )
}

/** A node keeps its watchdog for ten minutes after its last HA resource is gone (docs/pve-behaviour.md §14.3). */
const nodesWithWatchdog = ({ lrm_status: agents = {} }: HaManagerStatus): string[] =>
  Object.keys(agents)
    .filter((node) => agents[node]?.state === 'active')
    .toSorted()
