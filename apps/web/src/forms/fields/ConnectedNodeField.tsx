import { useQuery } from '@tanstack/react-query'
import type { ReactNode } from 'react'
import { apiQuery } from '../../api/index.ts'
import { useClusterId } from '../../cluster/index.ts'
import { useT } from '../../messages/index.ts'
import { RadioField, sanitizeInlineName } from '../../ui/index.ts'

type Props = {
  label: ReactNode
  at: { address: string; port: string }
  value: string
  onChange: (connection: string) => void
  onFill: (name: string, value: string) => void
}

/** The standalone nodes that Steward is connected to. Their certificates are confirmed already. */
export function ConnectedNodeField({ label, at, value, onChange, onFill }: Props) {
  const t = useT()
  const cluster = useClusterId()
  const { data = [] } = useQuery(apiQuery('listConnections'))
  const nodes = data.flatMap(({ id, name, endpoints }) => {
    const [first] = endpoints
    if (!first || id === cluster || endpoints.some(({ node }) => node !== first.node)) return []
    const values = { address: first.host, port: String(first.port), fingerprint: first.fingerprint ?? '' }
    return { id, name: `${sanitizeInlineName(name)} · ${first.host}`, values }
  })
  if (nodes.length === 0) return null
  const another = { id: '', name: t('run:anotherNode'), values: { address: '', port: '8006', fingerprint: '' } }
  const chosen =
    nodes.find(({ id, values }) => id === value && values.address === at.address && values.port === at.port) ?? another
  return (
    <fieldset className="m-0 grid min-w-0 gap-1 border-0 p-0">
      <legend className="pb-2 text-sm font-medium">{label}</legend>
      {[...nodes, another].map(({ id, name, values }) => (
        <RadioField
          key={id}
          name="connection"
          label={name}
          checked={id === chosen.id}
          onChange={() => {
            for (const [field, text] of Object.entries(values)) onFill(field, text)
            onChange(id)
          }}
        />
      ))}
    </fieldset>
  )
}
