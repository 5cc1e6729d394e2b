//! Finds a *hitting set*: a few numbers, among which is a member of each given set.

/// Returns a hitting set of at most `size` numbers, or `None` if there is none or `budget` runs out.
///
/// Earlier members of a set are preferred. Each set that is looked at costs one unit of `budget`.
pub(super) fn find_hitting_set(sets: &[Vec<usize>], size: usize, budget: &mut usize) -> Option<Vec<usize>> {
    search(&sets.iter().map(Vec::as_slice).collect::<Vec<_>>(), size, &[], budget)
}

/// Tries each member of the smallest set, except the `excluded` ones, which have been tried already.
fn search(sets: &[&[usize]], size: usize, excluded: &[usize], budget: &mut usize) -> Option<Vec<usize>> {
    let Some(smallest) = sets.iter().min_by_key(|set| set.len()) else { return Some(Vec::new()) };
    let size = size.checked_sub(1)?;
    let mut excluded = excluded.to_vec();
    for member in *smallest {
        if excluded.contains(member) {
            continue;
        }
        *budget = budget.saturating_sub(sets.len());
        if *budget == 0 {
            return None;
        }
        let others: Vec<&[usize]> = sets.iter().copied().filter(|set| !set.contains(member)).collect();
        if let Some(mut found) = search(&others, size, &excluded, budget) {
            found.push(*member);
            return Some(found);
        }
        excluded.push(*member);
    }
    None
}
