import { findingAreas, type NotificationFilter } from '@steward/contracts'
import { useQuery } from '@tanstack/react-query'
import { useState } from 'react'
import { apiQuery } from '../../../api/index.ts'
import { useT } from '../../../messages/index.ts'
import { cleanText, CheckField, SelectField, TextField } from '../../../ui/index.ts'

type Props = { route: NotificationFilter; hasAreas?: boolean; onChange: (patch: Partial<NotificationFilter>) => void }

/** The filter for the problems of a target. Without one, it receives all. */
export function ProblemFilterFields({ route, hasAreas = true, onChange }: Props) {
  const t = useT()
  const clusters = useQuery(apiQuery('listConnections'))
  const [tags, setTags] = useState(route.tags.join(' '))
  const known = (clusters.data ?? []).map(({ id, name }) => ({ id, name: cleanText(name, 60).plain }))
  return (
    <>
      {known.length > 1 && (
        <SomeOf
          label={t('notifications:clusters')}
          all={t('notifications:allClusters')}
          choices={known}
          chosen={route.clusters}
          onChange={(ids) => onChange({ clusters: ids })}
        />
      )}
      {hasAreas && (
        <SomeOf
          label={t('notifications:areas')}
          all={t('notifications:allAreas')}
          choices={findingAreas.map((id) => ({ id, name: t(`findings:area-${id}`) }))}
          chosen={route.areas}
          onChange={(areas) => onChange({ areas })}
        />
      )}
      <TextField
        ascii
        label={t('notifications:tags')}
        hint={t('notifications:tagsHint')}
        value={tags}
        maxLength={500}
        onChange={({ target: { value } }) => {
          setTags(value)
          onChange({ tags: value.split(/[\s,;]+/).filter((tag) => tag !== '') })
        }}
      />
    </>
  )
}

type SomeProps<Id extends string> = {
  label: string
  all: string
  choices: readonly { id: Id; name: string }[]
  chosen: readonly Id[]
  onChange: (chosen: Id[]) => void
}

function SomeOf<Id extends string>({ label, all, choices, chosen, onChange }: SomeProps<Id>) {
  const t = useT()
  const [isLimited, setLimited] = useState(chosen.length > 0)
  return (
    <>
      <SelectField
        label={label}
        value={isLimited ? 'some' : 'all'}
        onChange={({ target: { value } }) => {
          setLimited(value === 'some')
          if (value === 'all') onChange([])
        }}
      >
        <option value="all">{all}</option>
        <option value="some">{t('notifications:selected')}</option>
      </SelectField>
      {isLimited && (
        <fieldset className="grid grid-cols-2 gap-x-3" aria-label={label}>
          {choices.map(({ id, name }) => (
            <CheckField
              key={id}
              label={<span className="inline-block first-letter:uppercase">{name}</span>}
              checked={chosen.includes(id)}
              onChange={({ target: { checked } }) =>
                onChange(checked ? [...chosen, id] : chosen.filter((option) => option !== id))
              }
            />
          ))}
        </fieldset>
      )}
    </>
  )
}
