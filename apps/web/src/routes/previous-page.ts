type Page = { href: string; title: string }

let previous: Page | null = null
let substitute: Page | null = null

/** Called by the router when it leaves a page. */
export function rememberPreviousPage(href: string): void {
  // A sign-in in between is not where the user came from.
  if (href.startsWith('/sign-in')) return
  previous = substitute ?? { href, title: document.title.replace(/ · Steward$/, '') }
  substitute = null
}

/** For a link in a dialog, which has no address: the page that shows the same. */
export function substitutePreviousPage(page: Page): void {
  substitute = page
}

export const previousPage = (): Page | null => previous
