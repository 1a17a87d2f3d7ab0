/** The SVG hatch pattern that sparklines refer to. Render it once per document. */
export function HatchPattern() {
  return (
    <svg width="0" height="0" className="sr-only" aria-hidden="true">
      <pattern id="hatch" width="5" height="5" patternUnits="userSpaceOnUse" patternTransform="rotate(45)">
        <path d="M0 0V5" stroke="var(--color-line-2)" strokeWidth="1.5" />
      </pattern>
    </svg>
  )
}
