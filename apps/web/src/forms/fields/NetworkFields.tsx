import { type NodeInterface, parseNodeInterface } from '@steward/pve-format'
import { whyNotAPort } from '@steward/runbooks/forms'
import { useQuery } from '@tanstack/react-query'
import type { ReactNode } from 'react'
import { pveQuery } from '../../api/index.ts'
import { PveQueryBoundary, useClusterId } from '../../cluster/index.ts'
import { useT } from '../../messages/index.ts'
import { translateRunMessage } from '../../runs/index.ts'
import { CheckField, sanitizeInlineName, StatusLabel } from '../../ui/index.ts'

export const useNetwork = (node: string | null) =>
  useQuery({
    ...pveQuery(useClusterId(), 'nodeNetwork', { node: node ?? '' }),
    enabled: node !== null,
  })

type Props = {
  node: string | null
  /** The bridge or bond that the ports belong to. */
  of: string
  /** A bond may only consist of network cards. */
  onlyCards: boolean
  label: ReactNode
  hint?: string
  error: string | undefined
  /** Names, separated by spaces. */
  value: string
  onChange: (value: string) => void
}

/** Interfaces that can be a port, each with its state; the others with the reason why not. */
export function PortsField({ node, of, onlyCards, label, hint, error, value, onChange }: Props) {
  const query = useNetwork(node)
  const chosen = value.split(/\s+/).filter(Boolean)
  return (
    <fieldset className="m-0 border-0 p-0">
      <legend className="text-sm font-medium">{label}</legend>
      {hint !== undefined && <p className="text-xs text-ink-3">{hint}</p>}
      <PveQueryBoundary query={query} right={{ privilege: 'Sys.Audit', path: `/nodes/${node ?? ''}` }}>
        {(rows) => {
          const all = rows.map(parseNodeInterface)
          const fitting = all.filter(({ name, type }) => name !== of && (onlyCards ? cards : ports).has(type))
          // A present port stays until the user removes it, even if its card is gone.
          const names = [...new Set([...fitting.map(({ name }) => name), ...chosen])]
          return (
            <div className="grid gap-1 pt-1">
              {names.map((name) => (
                <Port
                  key={name}
                  name={name}
                  of={of}
                  all={all}
                  isChosen={chosen.includes(name)}
                  onChoose={(isOn) =>
                    onChange((isOn ? [...chosen, name] : chosen.filter((option) => option !== name)).join(' '))
                  }
                />
              ))}
            </div>
          )
        }}
      </PveQueryBoundary>
      {error !== undefined && (
        <StatusLabel mark="critical" tone="critical">
          {error}
        </StatusLabel>
      )}
    </fieldset>
  )
}

const cards = new Set(['eth'])
const ports = new Set(['eth', 'bond', 'vlan'])

type PortProps = {
  name: string
  of: string
  all: readonly NodeInterface[]
  isChosen: boolean
  onChoose: (isOn: boolean) => void
}

function Port({ name, of, all, isChosen, onChoose }: PortProps) {
  const t = useT()
  const trouble = whyNotAPort(name, of, all)
  const isActive = all.some((iface) => iface.name === name && iface.active)
  return (
    <div>
      <CheckField
        label={`${sanitizeInlineName(name, 40)} · ${t(isActive ? 'node:linkUp' : 'node:linkDown')}`}
        checked={isChosen}
        disabled={trouble !== null && !isChosen}
        onChange={({ target }) => onChoose(target.checked)}
      />
      {trouble && <p className="ps-7 text-xs text-ink-3">{translateRunMessage(t, trouble)}</p>}
    </div>
  )
}
