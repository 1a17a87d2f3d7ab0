import { PageHead } from '../../ui/index.ts'
import { Buttons, Fields, Floating } from './controls.tsx'
import { Figures, States, Tables } from './readings.tsx'
import { InOrder, Remarks } from './texts.tsx'

/** A gallery of all UI components in both themes, for developers. Only the demo and the development server have it. */
export function KitPage() {
  return (
    <>
      <PageHead title="Kit" lead="Every component that pages are made of, in both themes." />
      <div className="grid gap-8 lg:grid-cols-2">
        {(['light', 'dark'] as const).map((theme) => (
          <section
            key={theme}
            data-theme={theme}
            aria-label={theme}
            className="min-w-0 rounded-lg border border-line bg-ground p-6 text-ink max-sm:p-4"
          >
            <Gallery />
          </section>
        ))}
      </div>
    </>
  )
}

function Gallery() {
  return (
    <>
      <Buttons />
      <States />
      <Fields />
      <Figures />
      <Tables />
      <Floating />
      <Remarks />
      <InOrder />
    </>
  )
}
