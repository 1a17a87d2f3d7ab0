export const nightlyCopiesKept = 7
