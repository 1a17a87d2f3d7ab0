import { useQuery } from '@tanstack/react-query'
import { Link } from '@tanstack/react-router'
import type { ReactNode } from 'react'
import { apiQuery, currentAppPath, useSession } from '../../api/index.ts'
import { useClusterId } from '../../cluster/index.ts'
import { useT } from '../../messages/index.ts'
import { paths } from '../../routes/index.ts'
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
  const { data = [] } = useQuery({ ...apiQuery('listConnections'), refetchOnMount: 'always' })
  const { data: clusters = [] } = useQuery({ ...apiQuery('listClusterLines', { query: {} }), refetchOnMount: 'always' })
  // A connection whose set-up is unfinished has no sign-in yet.
  const ready = new Set(useSession()?.clusters.map(({ id }) => id))
  // Only its own administrators see a connection's address, and whether it is a single node.
  const signedOut = clusters.filter(({ id, state }) => id !== cluster && state === null && ready.has(id))
  const nodes = data.flatMap(({ id, name, endpoints }) => {
    const [first] = endpoints
    if (!first || id === cluster || !clusters.find((other) => other.id === id)?.state?.facts.singleNode) return []
    const values = { address: first.host, port: String(first.port), fingerprint: first.fingerprint ?? '' }
    return { id, name: `${sanitizeInlineName(name)} · ${first.host}`, values }
  })
  if (nodes.length + signedOut.length === 0) return null
  const another = { id: '', name: t('run:anotherNode'), values: { address: '', port: '8006', fingerprint: '' } }
  const chosen =
    nodes.find(({ id, values }) => id === value && values.address === at.address && values.port === at.port) ?? another
  return (
    <fieldset className="m-0 grid min-w-0 gap-1 border-0 p-0">
      <legend className="pb-2 text-sm font-medium">{label}</legend>
      {nodes.length > 0 &&
        [...nodes, another].map(({ id, name, values }) => (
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
      {signedOut.map(({ id, name }) => (
        <Link
          key={id}
          {...paths.signIn({ cluster: id, from: `${currentAppPath()}${location.search}` })}
          className="link-action flex min-h-6.5 items-center justify-self-start touch:min-h-touch"
        >
          {t('run:signInToChoose', { name: sanitizeInlineName(name) })}
        </Link>
      ))}
    </fieldset>
  )
}
