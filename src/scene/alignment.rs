//! Lines up two lists, so that what they share stands side by side.

/// An element of the old list, of the new one or of both, by its indices.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Aligned {
    Old(usize),
    New(usize),
    Both(usize, usize),
}

/// Aligns two lists along their longest common subsequence.
pub(crate) fn align<T>(old: &[T], new: &[T], is_same: impl Fn(&T, &T) -> bool) -> Vec<Aligned> {
    // `common[i][j]` is the length of the longest common subsequence of `old[i..]` and `new[j..]`.
    let mut common = vec![vec![0_u16; new.len() + 1]; old.len() + 1];
    for i in (0..old.len()).rev() {
        for j in (0..new.len()).rev() {
            common[i][j] = if is_same(&old[i], &new[j]) {
                common[i + 1][j + 1] + 1
            } else {
                common[i + 1][j].max(common[i][j + 1])
            };
        }
    }
    let mut i = 0;
    let mut j = 0;
    let mut rows = Vec::new();
    while i < old.len() || j < new.len() {
        let are_both = i < old.len() && j < new.len();
        if are_both && is_same(&old[i], &new[j]) {
            rows.push(Aligned::Both(i, j));
            (i, j) = (i + 1, j + 1);
        } else if j == new.len() || (i < old.len() && common[i + 1][j] >= common[i][j + 1]) {
            rows.push(Aligned::Old(i));
            i += 1;
        } else {
            rows.push(Aligned::New(j));
            j += 1;
        }
    }
    rows
}
