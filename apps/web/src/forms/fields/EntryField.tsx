import { resourceKinds } from '@steward/contracts'
import type { FieldValue, FormContext, FormField } from '@steward/runbooks/forms'
import { useQueries } from '@tanstack/react-query'
import { resourceQuery, useClusterId } from '../../cluster/index.ts'
import { useT } from '../../messages/index.ts'
import { sanitizeInlineName } from '../../ui/index.ts'
import { ChoiceField, type ChoiceProps } from './ChoiceField.tsx'
import { MultiSelectField } from './MultiSelectField.tsx'

type Props = Omit<ChoiceProps, 'options' | 'onChange'> & {
  field: Extract<FormField, { kind: 'entry' | 'entries' }>
  about: FormContext
  onChange: (value: FieldValue) => void
}

/** Chooses one or several entries of editable lists. */
export function EntryField({ about, ...props }: Props) {
  const t = useT()
  const cluster = useClusterId()
  const { field, frame, onChange } = props
  const kinds = field.of.flatMap((name) => resourceKinds.filter((kind) => kind === name))
  const lists = useQueries({
    queries: kinds.map((kind) => ({ ...resourceQuery(cluster, kind, field.scope?.(about)), staleTime: 0 })),
  })
  const offered = kinds.flatMap((kind, index) =>
    (lists[index]?.data?.rows ?? []).flatMap((row) => {
      const value = field.toValue ? field.toValue(row, kind, about) : row.id
      if (value === null) return []
      return { value, label: sanitizeInlineName(value.includes(row.name) ? value : `${row.name} (${value})`, 130) }
    }),
  )
  const chosen = [about.typed[field.name] ?? ''].flat().map(String).filter(Boolean)
  // A value stays while its list loads, and if the user may not see its entry.
  const unlisted = chosen.filter((value) => !offered.some((option) => option.value === value))
  const options = [...unlisted.map((value) => ({ value, label: sanitizeInlineName(value, 130) })), ...offered]
  const unread = lists.some(({ isPending }) => isPending)
    ? 'asking'
    : lists.some(({ error }) => error)
      ? 'failedTitle'
      : undefined
  if (field.kind === 'entry') return <ChoiceField {...props} unread={unread} options={options} />
  const hint = unread ? t(`common:${unread}`) : options.length === 0 && t('run:noChoice')
  return <MultiSelectField {...frame} {...(hint && { hint })} options={options} chosen={chosen} onChange={onChange} />
}
