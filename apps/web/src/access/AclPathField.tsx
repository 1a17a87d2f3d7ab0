import { useQuery } from '@tanstack/react-query'
import { type ReactNode, useState } from 'react'
import { pveQuery } from '../api/index.ts'
import { useClusterId, useGuests, useNodes, useStorages } from '../cluster/index.ts'
import { useT } from '../messages/index.ts'
import { sanitizeInlineName, SelectField, TextField } from '../ui/index.ts'

type Props = { label: ReactNode; error?: string | undefined; value: string; onChange: (path: string) => void }
type Place = { path: string; name: string }

const other = 'other'
const placesIn = (collection: string, names: readonly string[]): Place[] =>
  [...new Set(names)].toSorted().map((name) => ({ path: `/${collection}/${name}`, name }))
const toOption = ({ path, name }: Place) => (
  <option key={path} value={path}>
    {sanitizeInlineName(name, 80)}
  </option>
)

/** Chooses the object of a permission by name, or takes its path. */
export function AclPathField({ label, error, value, onChange }: Props) {
  const t = useT()
  const [wantsOther, setWantsOther] = useState(false)
  const pools = useQuery(pveQuery(useClusterId(), 'pools', {})).data?.data ?? []
  const general: Place[] = [
    { path: '/', name: t('users:everything') },
    { path: '/vms', name: t('users:allGuests') },
    { path: '/storage', name: t('users:allStorage') },
    { path: '/nodes', name: t('users:allNodes') },
    { path: '/sdn', name: t('users:allNetworks') },
  ]
  const groups: [string, Place[]][] = [
    [
      t('shell:tab-pools'),
      placesIn(
        'pool',
        pools.map(({ poolid }) => poolid),
      ),
    ],
    [
      t('shell:guests'),
      useGuests().rows.map(({ id, name }) => ({ path: `/vms/${id}`, name: name ? `${name} (${id})` : id })),
    ],
    [
      t('shell:storage'),
      placesIn(
        'storage',
        useStorages().rows.map(({ storage }) => storage),
      ),
    ],
    [
      t('shell:nodes'),
      placesIn(
        'nodes',
        useNodes().rows.map(({ name }) => name),
      ),
    ],
  ]
  const isListed =
    value === '' || [...general, ...groups.flatMap(([, places]) => places)].some(({ path }) => path === value)
  const isTyped = wantsOther || !isListed
  return (
    <div className="grid grid-cols-1 content-start gap-2">
      <SelectField
        label={label}
        error={isTyped ? undefined : error}
        value={isTyped ? other : value}
        onChange={({ target }) => {
          setWantsOther(target.value === other)
          if (target.value !== other) onChange(target.value)
        }}
      >
        {value === '' && <option value="">{t('run:choose')}</option>}
        {general.map(toOption)}
        {groups.map(
          ([name, places]) =>
            places.length > 0 && (
              <optgroup key={name} label={name}>
                {places.map(toOption)}
              </optgroup>
            ),
        )}
        <option value={other}>{t('users:otherPath')}</option>
      </SelectField>
      {isTyped && (
        <TextField
          label={t('users:path')}
          error={error}
          value={value}
          mono
          spellCheck={false}
          autoCapitalize="none"
          onChange={({ target }) => onChange(target.value)}
        />
      )}
    </div>
  )
}
