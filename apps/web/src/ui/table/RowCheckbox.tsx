type Props = { label: string; checked: boolean; onChange: (to: boolean) => void }

/** Selects a row of a table. */
export function RowCheckbox({ label, checked, onChange }: Props) {
  return (
    <label className="grid size-6 cursor-pointer place-items-center touch:size-touch *:size-4 *:accent-accent">
      <input type="checkbox" aria-label={label} checked={checked} onChange={({ target }) => onChange(target.checked)} />
    </label>
  )
}
