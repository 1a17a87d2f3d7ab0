import type { RunReply } from '@steward/contracts'
import { Link } from '@tanstack/react-router'
import { useClusterId } from '../../cluster/index.ts'
import { useT } from '../../messages/index.ts'
import { paths } from '../../routes/index.ts'
import { ButtonLink, sanitizeInlineName, Section, StatusLabel } from '../../ui/index.ts'

const marks = { running: 'run', stopped: 'stop', locked: 'busy', offline: 'off', unknown: 'unknown' } as const

/** Where the guests of an interrupted change are now. */
export function RunGuests({ guests = [] }: Pick<RunReply, 'guests'>) {
  const t = useT()
  const cluster = useClusterId()
  const offline = [...new Set(guests.flatMap(({ node, state }) => (state === 'offline' ? [node] : [])))]
  if (guests.length === 0) return null
  return (
    <Section label={t('node:whereGuests')} heavy>
      <ul className="grid gap-2">
        {guests.map(({ vmid, name, node, state }) => (
          <li key={vmid}>
            <StatusLabel mark={marks[state]} wrap>
              <Link {...paths.guest(cluster, String(vmid))} className="link">
                {t(`node:where-${state}`, { name: sanitizeInlineName(name), node: sanitizeInlineName(node) })}
              </Link>
            </StatusLabel>
          </li>
        ))}
      </ul>
      {offline.map((node) => (
        <div key={node} className="pt-3">
          <ButtonLink wrap {...paths.node(cluster, node)}>
            {t('node:whereRecover', { node: sanitizeInlineName(node) })}
          </ButtonLink>
        </div>
      ))}
    </Section>
  )
}
